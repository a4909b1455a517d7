import { Fault } from '../../../bricks/kit'
import type { OperatorStop } from '../../record/statuses'

/** What an owner is told of the operator’s stop: as a refusal, as the end of a run, as a notice. */
export const operatorStopped = ({ status, reason }: OperatorStop): Fault =>
  new Fault('operator_stopped', `The operator has ${status} the deployment: “${reason}”`, {
    remedy:
      status === 'paused'
        ? 'Ask the operator to let it go on, or close it to get its stake back.'
        : 'Its stake is back with its owner. Ask the operator before you deploy it anew.',
  })
