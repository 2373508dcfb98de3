package inspector_test

import _ "highwater/internal/testutil/lessgc"
