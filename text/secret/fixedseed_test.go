package secret

import _ "highwater/tests/support/fixedseed"
