// Queries for the causes of open items. Their recursions are loose index scans, which read one entry for each cause, however many items it has.

import { MAX_COUNTED, OPEN_ITEMS_PREFIX, openItemsSubjectOf, SETTINGS_LOST } from '../../../protocol/health/open-items'
import { Prisma } from '../client'

/** An item’s cause. The indexes have this expression, so it cannot take a parameter. */
const CAUSE = Prisma.sql`coalesce(cause, 'unknown')`
const IS_WORK = Prisma.sql`key is distinct from ${SETTINGS_LOST}`

/** The causes of deployment `d`’s open items, as `code`. */
const CAUSES = Prisma.sql`(with recursive found(code) as (
    select min(${CAUSE}) from current_open_item where deployment_id = d.id and ${IS_WORK}
    union all
    select (select min(${CAUSE}) from current_open_item where deployment_id = d.id and ${IS_WORK} and ${CAUSE} > found.code)
    from found where code is not null)
  select code from found where code is not null) causes`

const ITEMS_OF_CAUSE = Prisma.sql`current_open_item where deployment_id = d.id and ${IS_WORK} and ${CAUSE} = causes.code
  order by run_number, slot`

/** The `ItemsOfCause` of deployment `d`. Each count stops at `MAX_COUNTED`, so that many items of one cause cannot hide another. */
export const OPEN_ITEM_COUNTS = Prisma.sql`(select coalesce(jsonb_agg((
    select jsonb_build_object('cause', causes.code, 'count', count(*), 'oldestMs', min(opened_ms))
    from (select opened_ms from ${ITEMS_OF_CAUSE} limit ${MAX_COUNTED}) counted)), '[]')
  from ${CAUSES})`

/** For each cause of deployment `d`, the item of the earliest run. */
export const FIRST_OPEN_ITEMS = Prisma.sql`(select coalesce(jsonb_agg((
    select jsonb_build_object('cause', causes.code, 'runNumber', run_number, 'reason', reason) from ${ITEMS_OF_CAUSE} limit 1)), '[]')
  from ${CAUSES})`

/** The `id`s of the running deployments that have a cause without an incident, or an incident whose cause has no items. */
export const CHANGED_CAUSES = Prisma.sql`with recursive affected(id) as (
    select min(deployment_id) from current_open_item where ${IS_WORK}
    union all
    select (select min(deployment_id) from current_open_item where ${IS_WORK} and deployment_id > affected.id) from affected where id is not null),
  present as (select d.id as deployment_id, ${openItemsSubjectOf('')} || causes.code as subject from affected d cross join lateral ${CAUSES}),
  recorded as (select deployment_id, subject from incident where ended_ms is null and starts_with(subject, ${OPEN_ITEMS_PREFIX}))
  select distinct d.id from present full join recorded using (deployment_id, subject)
  join deployment d on d.id = deployment_id and d.status = 'running'
  where present.deployment_id is null or recorded.deployment_id is null`
