package diskclean

import _ "highwater/tests/support/fixedseed"
