package line

import _ "highwater/tests/support/fixedseed"
