interface Step {
  explain(reason: string): void
}

let step: Step | undefined
let warned: Set<string> | undefined

/** Runs a step, and passes it the warnings that {@link warnStep} receives until `work` returns or first awaits. */
export function withStepWarnings<Context extends Step, Result>(context: Context, work: (context: Context) => Result): Result {
  const outerStep = step
  const outerWarned = warned
  step = context
  warned = undefined
  try {
    return work(context)
  } finally {
    step = outerStep
    warned = outerWarned
  }
}

/** Warns once about a topic in the running step, from code that is too deep to have its `explain`. Outside a step it does nothing. */
export function warnStep(topic: string, warning: string): void {
  if (!step || warned?.has(topic)) return
  warned = (warned ?? new Set<string>()).add(topic)
  step.explain(warning)
}
