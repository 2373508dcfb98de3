package kafkaconfig

import _ "highwater/internal/testutil/fixedseed"
