import { changeAt } from './definition'
import v1 from './v1'

export default { ...changeAt(2, { fromZero: true, eventsHold: true }), earlier: [v1] }
