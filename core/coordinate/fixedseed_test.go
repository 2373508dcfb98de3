package coordinate

import _ "highwater/tests/support/fixedseed"
