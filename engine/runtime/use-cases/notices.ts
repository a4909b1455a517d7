import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { NoticeRecord, SecretVault } from '../../world'
import { deploymentOf, isPlace, placeName, testNotice } from '../notices/destinations'
import { type PlaceSettings, readPlace } from '../notices/messenger'
import type { CaseWorld } from './world'

/** A notification destination (a place), without its credentials. */
export interface NoticePlace {
  /** The deployment that this destination is for, or null for the owner’s default. */
  deployment: Hex | null
  host: string
  updatedMs: number
  /** When the destination’s test message was delivered; null if it has not been. */
  sentMs: number | null
  /** Why the test message could not be sent. */
  problem: string | null
}

/** The use cases for notices and their destinations. A destination’s settings are write-only. */
export interface NoticeCases {
  /** Lists a deployment’s notices. */
  listNotices(deployment: Hex): Promise<NoticeRecord[]>
  listPlaces(owner: Hex): Promise<NoticePlace[]>
  /** Stores a destination and queues a test message to it. @throws {Fault} `notify_incomplete`, `deployment_unknown`, `act_foreign`. */
  putPlace(owner: Hex, deployment: Hex | null, settings: PlaceSettings): Promise<NoticePlace>
  /** Deletes a destination. Returns false if it did not exist. */
  deletePlace(owner: Hex, deployment: Hex | null): Promise<boolean>
}

/** Implements `NoticeCases`. Destinations are stored as secrets, encrypted by `vault`. */
export function noticeCases(
  { store, clock, catalogue }: Pick<CaseWorld, 'store' | 'clock' | 'catalogue'>,
  vault: SecretVault,
): NoticeCases {
  const listPlaces = async (owner: Hex): Promise<NoticePlace[]> => {
    const [secrets, greetings] = await Promise.all([store.secrets(owner), store.notices(owner)])
    return secrets.filter(isPlace).map((place) => {
      const first = greetings.find(({ subject }) => subject === place.name)
      const { hosts, updatedMs } = place
      return {
        ...{ deployment: deploymentOf(place), host: hosts[0] ?? '', updatedMs },
        ...{ sentMs: first?.toldMs ?? null, problem: first?.problem ?? null },
      }
    })
  }
  return {
    listNotices: (deployment) => store.notices(deployment),
    listPlaces,
    async putPlace(owner, deployment, settings) {
      const { host } = readPlace(catalogue, settings)
      if (deployment !== null) await requireOwn(owner, deployment)
      const name = placeName(deployment ?? undefined)
      const atMs = clock.nowMs()
      const { updatedMs } = await store.putSecret(vault.seal(JSON.stringify(settings), { owner, name, hosts: [host] }), atMs)
      await store.saveNotice(testNotice(owner, name, atMs))
      return { deployment, host, updatedMs, sentMs: null, problem: null }
    },
    async deletePlace(owner, deployment) {
      const name = placeName(deployment ?? undefined)
      await store.dropNotice({ deploymentId: owner, subject: name })
      return store.deleteSecret(owner, name)
    },
  }

  async function requireOwn(owner: Hex, id: Hex) {
    const found = await store.deployment(id)
    if (!found) throw new Fault('deployment_unknown', `There is no deployment ${id}.`, { remedy: 'Look at the list of deployments.' })
    if (found.owner !== owner)
      throw new Fault('act_foreign', 'The deployment belongs to another owner.', { remedy: 'Sign in with the account that deployed it.' })
  }
}
