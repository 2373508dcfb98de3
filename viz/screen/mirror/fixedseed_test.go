package mirror

import _ "highwater/tests/support/fixedseed"
