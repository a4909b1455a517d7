import { onTestFinished } from 'vitest'
import { IS_FULL_RUN } from '../../contracts/model-share.fixture'
import type { EngineSettings } from '../../host/start/settings'
import { startTemporalServer } from './temporal-server.fixture'

/** The dispatchers, for `test.each`. Only a full run installs Temporal’s server. */
export const DISPATCHERS = IS_FULL_RUN ? ['built-in', 'Temporal'] : ['built-in']

/** Returns the engine settings that select a dispatcher. For Temporal, it starts a server that lasts as long as the current test. */
export async function settingsFor(dispatcher: string): Promise<Pick<EngineSettings, 'temporal'>> {
  if (dispatcher === 'built-in') return {}
  const server = await startTemporalServer()
  onTestFinished(server.kill)
  return { temporal: server.settings }
}
