import { defineSources } from './definition'
import v1 from './v1'
import v2 from './v2'

export default { ...defineSources(3), earlier: [v1, v2] }
