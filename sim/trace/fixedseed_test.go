package trace

import _ "highwater/tests/support/fixedseed"
