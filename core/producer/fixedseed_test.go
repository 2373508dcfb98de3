package producer

import _ "highwater/tests/support/fixedseed"
