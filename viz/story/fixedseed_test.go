package story

import _ "highwater/tests/support/fixedseed"
