package delivery

import _ "highwater/tests/support/fixedseed"
