import { switchAt } from './definition'
import v1 from './v1'

export default { ...switchAt(2), earlier: [v1] }
