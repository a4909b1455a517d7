import type { Wire } from '@/engine/core'

/** A wire’s id on the canvas. It includes the source, because an invalid graph can have two wires at one input. */
export const wireKey = ({ from, to }: Wire): string => `${to.node}.${to.port}<${from.node}.${from.port}`
