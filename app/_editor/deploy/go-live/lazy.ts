import { lazyComponent } from '@/app/_ui/lazy-component'

/** An ordinary deploy sheet needs none of the steps, so they load on demand. */
export const GoLiveSheet = lazyComponent(async () => (await import('./go-live-sheet')).GoLiveSheet, { rare: true })
export const ReviewSheet = lazyComponent(async () => (await import('./review-sheet')).ReviewSheet, { rare: true })
