package box

import _ "highwater/tests/support/lessgc"
