import type { Fault } from '../fault'
import type { PortValues } from '../values'
import type { InputTypes } from './ports'

/** What a settle brick is told when it encodes its call. */
export interface SettleContext<Config> {
  config: Config
  inputs: PortValues
  inputTypes: InputTypes
  /** Median observation time of the set, Unix ms. */
  nowMs: number
  /** 32-byte ids in 0x-hex. */
  deployment: `0x${string}`
  bundle: `0x${string}`
  run: `0x${string}`
}

/** A call as the forwarder makes it on the target. */
export interface SettleCall {
  data: `0x${string}`
  deliveryGas: number
  /** Why it must not be made: the target’s decimals make another value of one that arrived. Said beside the call, as runs before this rule made it. */
  refused?: Fault
}

/** The on-chain side of a settle brick. */
export interface SettleSpec<Config> {
  /** The function it calls, such as `write(int256,uint64)`: part of the bundle. */
  interface(config: Config): string
  /** The same with the names of its parameters, for people. */
  signature(config: Config): string
  /** What its last argument encodes, where that is bytes of several values: their types, such as `int256 price`. */
  inside?(config: Config): string | undefined
  /** Set when the target is a feed of the factory, which this brick reads back as the last settled value. */
  feed?(config: Config, inputTypes: InputTypes): { decimals: number; description: string }
  /** With how many decimals it makes integers of the numbers at its inputs. */
  decimals(config: Config): Readonly<Record<string, number>>
  call(context: SettleContext<Config>): SettleCall
}
