import type { PortValues } from '../kit'

/** The flow traits of every version. Null is a missing value, unless the Condition asks for null. */
export const conditionFlow = {
  condition: { lacksValue: ({ right }: { right: string | null }, { left }: PortValues) => left === null && right?.trim() !== 'null' },
}
