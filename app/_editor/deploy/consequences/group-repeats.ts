import type { Consequence } from '@/engine/analysis/consequences'
import { confirmationOf } from './list-consequences'

interface Group {
  first: Consequence
  repeats: Consequence[]
}

const mayFold = (one: Consequence): boolean => one.code !== undefined && !one.fix && !confirmationOf(one)

/** Puts warnings with the same code behind the first of them. One that offers a fix or needs a confirmation stays by itself. */
export function groupRepeats(consequences: readonly Consequence[]): Group[] {
  const groups: Group[] = []
  for (const one of consequences) {
    const group = mayFold(one) ? groups.find(({ first }) => mayFold(first) && first.code === one.code) : undefined
    if (group) group.repeats.push(one)
    else groups.push({ first: one, repeats: [] })
  }
  return groups
}
