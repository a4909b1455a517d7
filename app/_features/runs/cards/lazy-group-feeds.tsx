import type { ComponentProps } from 'react'
import { lazyComponent } from '@/app/_ui/lazy-component'

const Card = lazyComponent(() => import('./group-feeds-card').then(({ GroupFeedsCard }) => GroupFeedsCard), { rare: true })

/** The table of a run’s grouped feeds. Its code is loaded only for a run that has any. */
export const GroupFeeds = (props: ComponentProps<typeof Card>) => props.run.settlements.some(({ feeds }) => feeds) && <Card {...props} />
