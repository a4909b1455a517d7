import type { Migrate, StoredBrick } from '..'
import { LOCAL_CHAIN } from '../chains/chain-id'
import { minConfirmationsOn } from './settings'

type Settings = StoredBrick['settings']

/** The default has never waited on the local chain, so there it needs no migration. */
const usesPublicDefault = ({ chain = LOCAL_CHAIN, finality = 'usual' }: Settings): boolean => finality === 'usual' && chain !== LOCAL_CHAIN

/** Writes out what “Chain default” meant before it followed the chain’s page. */
export const withFinalizedDefault = (settings: Settings): Settings =>
  usesPublicDefault(settings) ? { ...settings, finality: 'finalized' } : settings

/** In version 1 of both triggers of requests, the default was a fixed number of confirmations. */
export const migrateRequestTrigger: Migrate = ({ settings }) => {
  const former = { finality: 'confirmations', confirmations: minConfirmationsOn(String(settings.chain)) }
  return { verdict: 'same', settings: usesPublicDefault(settings) ? { ...settings, ...former } : settings }
}
