import type { Call, Reply } from '../http/use-case'
import { installation } from '../installation'

/** Says which model helps with sentences. */
export const getModel = async (): Reply<'getModel'> => ({ endpoint: await installation().viewModel() })

/** Sets it. @throws {Fault} `model_failed`. */
export async function saveModel({ body }: Call<'saveModel'>): Reply<'saveModel'> {
  await installation().saveModel(body)
  return getModel()
}

/** Leaves sentences to the rules alone. */
export async function deleteModel(): Reply<'deleteModel'> {
  await installation().deleteModel()
  return { endpoint: null }
}
