import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { listNoticePlaces } from '@/app/_server/owners/notices'

export const GET = handle(routes.listNoticePlaces, listNoticePlaces)
