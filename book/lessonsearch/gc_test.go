package lessonsearch

import _ "highwater/tests/support/lessgc"
