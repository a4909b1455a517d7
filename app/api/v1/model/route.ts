import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { deleteModel, getModel, saveModel } from '@/app/_server/workflows/model'

export const GET = handle(routes.getModel, getModel)
export const PUT = handle(routes.saveModel, saveModel)
export const DELETE = handle(routes.deleteModel, deleteModel)
