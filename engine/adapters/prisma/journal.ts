import type { Hex } from 'viem'
import type { Attestation } from '../../attest/attestation'
import type { Journal, MemberObservation } from '../../world/workers'
import { groupCommit } from './group-commit'
import { toHex } from './rows'
import { openSql } from './sql'

/** What stands of an observation where it is another, and the newest acts that the worker was shown. */
interface Observed {
  standing: { said: string | null } | null
  act: number | null
  terms: number | null
}

type Signed = Awaited<ReturnType<Journal['sign']>>

interface Asked {
  run: Hex
  worker: Hex
  atMs: number
}

const orderOf = ({ run, worker }: Asked): string => run + worker

/** The workers’ own storage, reached through a role that may only read and insert. Members of one machine share transactions. */
export function createJournal(workersUrl: string, connections = 2): Journal {
  const sql = openSql(workersUrl, connections)
  const askAll = async <Answer>(what: 'observe_all' | 'sign_all', asked: readonly Asked[]): Promise<Answer[]> => {
    const [row] = await sql.ask<{ said: Answer[] }>(what, `select workers.${what}($1::jsonb) as said`, [JSON.stringify(asked)])
    return row?.said ?? []
  }
  const observe = groupCommit<Asked & { deployment: Hex; hash: Hex; said: string }, Observed>({
    write: (asked) => askAll('observe_all', asked),
    orderOf,
  })
  const sign = groupCommit<Asked & { setHash: Hex; signed: Parameters<Journal['sign']>[3] }, Signed>({
    async write(asked) {
      const said = await askAll<{ bound: string; standing: { slot: number; digest: string; signature: string }[] }>('sign_all', asked)
      return said.map(({ bound, standing }, place) => {
        const { run = '0x', worker = '0x' } = asked[place] ?? {}
        const toAttestation = ({ slot, digest, signature }: (typeof standing)[number]): Attestation => ({
          ...{ run, worker, slot },
          digest: toHex(digest),
          signature: toHex(signature),
        })
        return { bound: toHex(bound), standing: standing.map(toAttestation) }
      })
    },
    orderOf,
  })
  return {
    async observe(deployment, observation, atMs) {
      const { body, worker, hash } = observation
      const { standing, act, terms } = await observe({ run: body.run, worker, deployment, hash, said: JSON.stringify(observation), atMs })
      const seen = { act: act ?? 0, terms: terms ?? 0 }
      if (standing === null) return { said: observation, seen }
      const said: MemberObservation | null = standing.said === null ? null : JSON.parse(standing.said)
      return { said, seen }
    },
    sign: (run, worker, setHash, signed, atMs) => sign({ run, worker, setHash, signed, atMs }),
    async see(deployment, worker, { act, terms }, atMs) {
      const place = [deployment, worker]
      await sql.ask(
        'see_acts',
        `insert into workers.act_seen (deployment, worker, kind, nonce, created_ms)
         values ($1, $2, 'act', $3, $5), ($1, $2, 'terms', $4, $5) on conflict do nothing`,
        [...place, act, terms, atMs],
      )
      const rows = await sql.ask<{ kind: 'act' | 'terms'; nonce: number }>(
        'seen_acts',
        'select kind, max(nonce) as nonce from workers.act_seen where deployment = $1 and worker = $2 group by kind',
        place,
      )
      return { act, terms, ...Object.fromEntries(rows.map(({ kind, nonce }) => [kind, nonce])) }
    },
    async vouch({ chain, anchor, deploymentId, version }, worker, signersHash, atMs) {
      const place = [chain, anchor, deploymentId, version, worker]
      await sql.ask(
        'vouch',
        `insert into workers.set_vouch (chain, anchor, deployment, version, worker, signers_hash, created_ms)
         values ($1, $2, $3, $4, $5, $6, $7) on conflict do nothing`,
        [...place, signersHash, atMs],
      )
      const [row] = await sql.ask<{ signers_hash: string }>(
        'vouched',
        `select signers_hash from workers.set_vouch
         where chain = $1 and anchor = $2 and deployment = $3 and version = $4 and worker = $5`,
        place,
      )
      return toHex(row?.signers_hash ?? '0x')
    },
    close: sql.close,
  }
}
