package timestrip

import _ "highwater/tests/support/fixedseed"
