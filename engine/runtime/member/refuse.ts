import { Fault } from '../../../bricks/kit'

/** Builds the `task_refused` fault, which a worker throws when a task from the coordinator fails verification. */
export const refuse = (message: string): Fault =>
  new Fault('task_refused', message, {
    remedy: 'A coordinator that shows this to a worker is broken or lies. Compare its database with the chain.',
  })
