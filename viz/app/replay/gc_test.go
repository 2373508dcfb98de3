package replay

import _ "highwater/tests/support/lessgc"
