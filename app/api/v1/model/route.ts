import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/handle'
import { deleteModel, getModel, saveModel } from '@/app/_server/model'

export const GET = handle(routes.getModel, getModel)
export const PUT = handle(routes.saveModel, saveModel)
export const DELETE = handle(routes.deleteModel, deleteModel)
