import { CUSTOM_PREFIX, slugOf } from '@/engine/core'
import { newId } from '../../../_client/new-id'

/** Returns an id for a new custom brick. Its random part keeps bricks with one name apart, also across installations. */
export const newBrickId = (name: string): string => `${CUSTOM_PREFIX}${slugOf(name)}-${newId().slice(0, 6)}`
