import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/handle'
import { emitSampleEvent } from '@/app/_server/sample-events'

export const POST = handle(routes.emitSampleEvent, emitSampleEvent)
