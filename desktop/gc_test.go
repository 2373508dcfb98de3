package desktop

import _ "highwater/tests/support/lessgc"
