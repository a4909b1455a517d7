'use client'
import { lazyComponent } from '../../_ui/lazy-component'
import { useSaveView } from '../save/save-context'
import { useEditor } from '../state/context'
import { CustomBrickOverlay } from './custom-brick-overlay'

const HelpSheet = lazyComponent(() => import('./help-sheet').then(({ HelpSheet }) => HelpSheet))
const ShareDialog = lazyComponent(() => import('../share/share-dialog').then(({ ShareDialog }) => ShareDialog))
const ImportDialog = lazyComponent(() => import('../share/import-dialog').then(({ ImportDialog }) => ImportDialog), { buffersKeys: true })
const RenameDialog = lazyComponent(() => import('./rename-dialog').then(({ RenameDialog }) => RenameDialog), { buffersKeys: true })
const VersionsPanel = lazyComponent(() => import('../versions/panel/versions-panel').then(({ VersionsPanel }) => VersionsPanel))
const NameVersionDialog = lazyComponent(
  () => import('../versions/panel/name-version-dialog').then(({ NameVersionDialog }) => NameVersionDialog),
  {
    buffersKeys: true,
  },
)
const ConnectDialog = lazyComponent(() => import('./connect-dialog').then(({ ConnectDialog }) => ConnectDialog), { buffersKeys: true })
const SecondConditionDialog = lazyComponent(
  () => import('../conditions/second-condition-dialog').then(({ SecondConditionDialog }) => SecondConditionDialog),
  { rare: true },
)
const BrickPicker = lazyComponent(() => import('./picker').then(({ BrickPicker }) => BrickPicker), { buffersKeys: true })
const ConflictDialog = lazyComponent(() => import('../save/conflict-dialog').then(({ ConflictDialog }) => ConflictDialog), { rare: true })
const CompareWindow = lazyComponent(() => import('../versions/compare/compare-window').then(({ CompareWindow }) => CompareWindow), {
  rare: true,
})
const KeepSecret = lazyComponent(() => import('./keep-secret').then(({ KeepSecret }) => KeepSecret), { rare: true })
const FieldOverlay = lazyComponent(() => import('../response/field-overlay').then(({ FieldOverlay }) => FieldOverlay), { rare: true })
const SourceOverlay = lazyComponent(() => import('../source/source-overlay').then(({ SourceOverlay }) => SourceOverlay), { rare: true })
const Deploy = lazyComponent(() => import('./deploy').then(({ Deploy }) => Deploy), { rare: true })
const StressWindow = lazyComponent(() => import('./stress-window').then(({ StressWindow }) => StressWindow), { rare: true })
const Backtest = lazyComponent(() => import('./backtest').then(({ Backtest }) => Backtest), { rare: true })
const DraftOverlay = lazyComponent(() => import('./draft').then(({ DraftOverlay }) => DraftOverlay), { rare: true })
const SaveBrickDialog = lazyComponent(() => import('../custom/save/save-brick-dialog').then(({ SaveBrickDialog }) => SaveBrickDialog), {
  rare: true,
  buffersKeys: true,
})
const ImportBrickDialog = lazyComponent(
  () => import('../custom/library/import-brick-dialog').then(({ ImportBrickDialog }) => ImportBrickDialog),
  { rare: true },
)
const CustomUpdate = lazyComponent(() => import('../custom/update/custom-update').then(({ CustomUpdate }) => CustomUpdate), { rare: true })
const Publish = lazyComponent(() => import('./publish').then(({ Publish }) => Publish), { rare: true })
const Tour = lazyComponent(() => import('../tour/tour').then(({ Tour }) => Tour), { rare: true })

/** The window that is open over the editor, if any. */
export function Overlays() {
  const overlay = useEditor((state) => state.overlay)
  const touring = useEditor((state) => state.tour !== undefined)
  const conflict = useSaveView().save.state === 'conflict'
  return (
    <>
      {overlay?.kind === 'help' && <HelpSheet />}
      {overlay?.kind === 'share' && <ShareDialog />}
      {overlay?.kind === 'import' && <ImportDialog />}
      {overlay?.kind === 'draft' && <DraftOverlay source={overlay.source} />}
      {overlay?.kind === 'rename' && <RenameDialog />}
      {overlay?.kind === 'versions' && <VersionsPanel at={overlay.at} />}
      {overlay?.kind === 'compare' && <CompareWindow overlay={overlay} />}
      {overlay?.kind === 'name-version' && <NameVersionDialog version={overlay.version} />}
      {overlay?.kind === 'connect' && <ConnectDialog node={overlay.node} />}
      {overlay?.kind === 'second-condition' && <SecondConditionDialog overlay={overlay} />}
      {overlay?.kind === 'picker' && <BrickPicker overlay={overlay} />}
      {overlay?.kind === 'deploy' && <Deploy />}
      {overlay?.kind === 'stress' && <StressWindow />}
      {overlay?.kind === 'backtest' && <Backtest />}
      {overlay?.kind === 'keep-secret' && <KeepSecret fix={overlay.fix} />}
      {overlay?.kind === 'field' && <FieldOverlay field={overlay.field} drop={overlay.drop} isEmpty={overlay.isEmpty} />}
      {overlay?.kind === 'source' && <SourceOverlay node={overlay.node} entry={overlay.entry} refused={overlay.refused} />}
      {overlay?.kind === 'custom-save' && <SaveBrickDialog />}
      {overlay?.kind === 'custom-import' && <ImportBrickDialog file={overlay.file} />}
      <CustomBrickOverlay />
      {overlay?.kind === 'custom-update' && <CustomUpdate />}
      {overlay?.kind === 'publish' && <Publish />}
      {touring && <Tour />}
      {conflict && <ConflictDialog />}
    </>
  )
}
