import { Prisma } from '@/prisma/client/client'

/**
 * SQL subquery: the reports of run `r` that have reached their receivers, whoever sent them. It has a settlement’s columns `slot`, `chain`,
 * `anchor`, `receiver`, `payload`, `report` and `unwritten`. A settlement describes only the engine’s own transaction, so the delivery of an
 * outsider comes from the run’s events, as in `foldSkippedReports`. Retention neither prunes nor packs those. An earlier release’s event has
 * no `feedReport`, and needs the settlement.
 */
export const DELIVERED_WRITES = Prisma.sql`(
  select slot, chain, anchor, receiver, payload, report, unwritten from settlement where run_id = r.id and delivered and not superseded
  union all
  select (e.data ->> 'slot')::int, e.data ->> 'chain', coalesce(e.data #>> '{feedReport,anchor}', own.anchor), e.data ->> 'receiver',
    coalesce(e.data #>> '{feedReport,payload}', own.payload), coalesce(e.data #> '{feedReport,report}', own.report), e.data -> 'unwritten'
  from event e left join settlement own on own.run_id = r.id and own.slot = (e.data ->> 'slot')::int
  where e.run_id = r.id and e.type = 'settlement.skipped' and e.data ->> 'isRelayed' = 'true'
    and (e.data -> 'feedReport' is not null or own.payload is not null) and (own.delivered and not own.superseded) is not true
    and not exists (select from event later where later.run_id = r.id and later.seq > e.seq
      and later.type in ('settlement.skipped', 'settlement.reorged') and later.data -> 'slot' = e.data -> 'slot'))`
