import type { Wire } from '@/engine/core'

/** A wire’s name on the canvas; an input takes one wire, and a second is told apart by its source. */
export const wireKey = ({ from, to }: Wire): string => `${to.node}.${to.port}<${from.node}.${from.port}`
