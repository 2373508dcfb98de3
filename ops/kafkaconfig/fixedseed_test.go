package kafkaconfig

import _ "highwater/tests/support/fixedseed"
