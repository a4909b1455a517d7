import type { BundleContent } from '../../workflow/bundle/bundle'
import type { Catalogue } from '../../workflow/compile/resolve'
import { derivedSteps } from './evaluate'
import { type Program, prepare } from './program'

interface Programs {
  catalogue: Catalogue
  head?: Program
  tail?: Program
  afterWrites?: Map<string, Program>
}

const prepared = new WeakMap<BundleContent, Programs>()

function programsOf(content: BundleContent, catalogue: Catalogue): Programs {
  const known = prepared.get(content)
  if (known?.catalogue === catalogue) return known
  const fresh: Programs = { catalogue }
  prepared.set(content, fresh)
  return fresh
}

/** Returns the steps that each worker runs independently: the trigger, the head and the inputs of the agree bricks. Cached per bundle. */
export function headProgram(content: BundleContent, catalogue: Catalogue): Program {
  const programs = programsOf(content, catalogue)
  programs.head ??= prepare(
    content.plan.steps.filter(({ part }) => part !== 'tail'),
    content.types,
    catalogue,
    content.plan.steps,
  )
  return programs.head
}

/** Returns the steps that run on the agreed values, plus the head steps that depend only on the trigger. Cached per bundle. */
export function tailProgram(content: BundleContent, catalogue: Catalogue): Program {
  const programs = programsOf(content, catalogue)
  const { steps } = content.plan
  programs.tail ??= prepare(
    [...derivedSteps(steps, catalogue), ...steps.filter(({ part, after }) => part === 'tail' && after === undefined)],
    content.types,
    catalogue,
    steps,
  )
  return programs.tail
}

/** Returns the tail, followed by the steps that wait for the result of `write`. Cached per bundle. */
export function afterWriteProgram(content: BundleContent, catalogue: Catalogue, write: string): Program {
  const programs = programsOf(content, catalogue)
  const { steps } = content.plan
  programs.afterWrites ??= new Map()
  const known = programs.afterWrites.get(write)
  if (known) return known
  const tail = tailProgram(content, catalogue).map(({ step }) => step)
  const program = prepare([...tail, ...steps.filter(({ after }) => after === write)], content.types, catalogue, steps)
  programs.afterWrites.set(write, program)
  return program
}
