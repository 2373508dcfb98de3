package link

import _ "highwater/tests/support/fixedseed"
