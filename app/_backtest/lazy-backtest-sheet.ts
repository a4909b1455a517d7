import { lazyComponent } from '../_ui/lazy-component'

export const LazyBacktestSheet = lazyComponent(() => import('./backtest-sheet').then(({ BacktestSheet }) => BacktestSheet), { rare: true })
