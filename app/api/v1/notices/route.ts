import { routes } from '@/app/_schemas'
import { listNoticePlaces } from '@/app/_server/owners/notices'
import { handle } from '@/app/_server/routing/handle'

export const GET = handle(routes.listNoticePlaces, listNoticePlaces)
