package recording

import _ "highwater/tests/support/lessgc"
