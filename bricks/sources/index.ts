import { defineSources } from './definition'
import v1 from './v1'

export default { ...defineSources(2), earlier: [v1] }
