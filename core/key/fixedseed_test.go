package key

import _ "highwater/tests/support/fixedseed"
