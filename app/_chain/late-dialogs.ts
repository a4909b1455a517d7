'use client'
import { late } from '../_ui/lazy-component'

/** What few open on the page of chains comes only then. */
export const AddChainDialog = late(() => import('./add-chain-dialog').then(({ AddChainDialog }) => AddChainDialog), { rare: true })
export const ChainSettingsDialog = late(() => import('./settings-dialog').then(({ ChainSettingsDialog }) => ChainSettingsDialog), {
  rare: true,
})
export const SetupCard = late(() => import('./setup-card').then(({ SetupCard }) => SetupCard), { rare: true })
export const SamplesCard = late(() => import('./samples-card').then(({ SamplesCard }) => SamplesCard), { rare: true })
