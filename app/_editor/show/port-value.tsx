import { largeValueClass, NumberValue } from '@/app/_ui/display/number-value'
import { exactNumberOf, formatPortValue } from './values'

interface Props {
  value: unknown
  type: string | undefined
  /** The port’s name. */
  name?: string | undefined
  prefix?: number | undefined
}

/** The value that a card is about. A number shows its exact digits on a click. */
export function LargePortValue({ value, type, name, prefix }: Props) {
  const number = exactNumberOf(value, type)
  if (number !== undefined) return <NumberValue large value={number} name={name} />
  const text = formatPortValue(value, type, { prefix })
  return <span className={largeValueClass(text)}>{text}</span>
}
