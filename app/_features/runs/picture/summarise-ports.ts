import { firstNumber, formatPorts, type PortFormat, type Ports } from '../figures'
import { pictureTexts } from './texts'

/** Returns the first value of the ports if it is a list or a record, which does not fit on a line. */
export function structureOf(ports: Ports | undefined, format: PortFormat): object | undefined {
  const [first] = Object.values(ports ?? {})
  return !firstNumber(ports, format) && typeof first === 'object' && first !== null ? first : undefined
}

/** Ports in a few words: a number or a text as it is, and a list or a record by its size. */
export function summarisePorts(ports: Ports | undefined, format: PortFormat): string | undefined {
  const structure = structureOf(ports, format)
  if (!structure) return formatPorts(ports, format)
  return Array.isArray(structure) ? pictureTexts.items(structure.length) : pictureTexts.fields(Object.keys(structure).length)
}
