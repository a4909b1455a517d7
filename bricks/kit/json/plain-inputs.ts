import type { PortValues } from '../types/values'
import { withPlainNumbers } from './plain-numbers'

/** Returns the inputs with every number in plain digits, for a brick that writes them as text or JSON. */
export const plainInputsOf = (inputs: PortValues): PortValues =>
  Object.fromEntries(Object.entries(inputs).map(([port, value]) => [port, withPlainNumbers(value)]))
