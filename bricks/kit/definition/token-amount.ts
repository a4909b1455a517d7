import type { z } from 'zod'

/** A change of one config field, as a one-click fix makes it. */
export interface SettingChange {
  path: string
  value: z.core.util.JSONType
}

/** A number that a brick reads from a contract, where it is an integer in base units. */
export interface TokenAmount {
  /** The name of the number in messages. */
  name: string
  /** The output port that carries the number, if it has one of its own. */
  port?: string
  /** The output port whose record, or list of records, has the number in a field. */
  within?: { port: string; field: string }
  /** Which of a pair of tokens the number counts, such as `0` or `1`. Set only while one Decimals setting applies to both tokens. */
  side?: string
  /** The decimals with which the number is read. Undefined if the user has not chosen any, so that it stays in base units. */
  decimals: number | undefined
  /** The text of a filter or threshold that the brick compares the number with. */
  comparedWith?: string
  /** Returns the change that reads the number with these decimals. */
  withDecimals(decimals: number): SettingChange
}
