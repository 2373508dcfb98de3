package drill

import _ "highwater/tests/support/fixedseed"
