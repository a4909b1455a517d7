import { lazyComponent } from '@/app/_ui/lazy-component'

/** The sheet’s parts about Safes, which few workflows need. */
export const SafeSection = lazyComponent(async () => (await import('./safe-section')).SafeSection, { rare: true })
export const SafeFileFix = lazyComponent(async () => (await import('./safe-section')).SafeFileFix, { rare: true })
export const SafeNextStep = lazyComponent(async () => (await import('./stand-in-safe')).SafeNextStep, { rare: true })
export const NewPaymentsSection = lazyComponent(async () => (await import('./new-payments-section')).NewPaymentsSection, { rare: true })
