import * as checkBrickFile from '@/app/_server/custom-bricks/check-brick-file'
import * as customBricks from '@/app/_server/custom-bricks/custom-bricks'
import * as publishTemplate from '@/app/_server/templates/publish-template'
import * as grid from '@/engine/analysis/backtest/grid'
import * as candleHistory from '@/engine/analysis/backtest/history/candles/candle-history'
import * as fetchPage from '@/engine/analysis/backtest/history/candles/fetch-page'
import * as decode from '@/engine/analysis/backtest/history/csv/decode'
import * as history from '@/engine/analysis/backtest/history/history'
import * as runsHistory from '@/engine/analysis/backtest/history/runs-history'
import * as runs from '@/engine/analysis/backtest/runs'
import * as rehearse from '@/engine/analysis/rehearse/rehearse'
import * as planCases from '@/engine/analysis/stress/plan-cases'
import * as job from '@/engine/importers/job'
import * as readTasks from '@/engine/importers/job/chainlink/read-tasks'
import * as draftFlow from '@/engine/importers/job/flow/draft-flow'
import * as parts from '@/engine/importers/job/plan/parts'
import * as readText from '@/engine/importers/job/read-text'
import * as definitions from '@/engine/workflow/graph/custom/definitions'
import * as inline from '@/engine/workflow/graph/custom/inline'
import * as graph from '@/engine/workflow/graph/graph'
import * as rows from '@/engine/workflow/graph/rows'
import * as share from '@/engine/workflow/graph/share'
import { bytes, count, duration, type LimitTables, maxOf } from '../values'

const parameter = graph.parameterSchema.shape

/** The limits of building and testing a workflow. */
export const workflowLimits: LimitTables = {
  'Workflow size limits': [
    ['size of a workflow file', bytes(graph.MAX_GRAPH_BYTES), '`too_large`'],
    ['bricks in a workflow', count(graph.MAX_NODES), '`too_many_nodes`'],
    ['nesting of [custom bricks](sub-workflows.md)', count(definitions.MAX_CUSTOM_DEPTH, 'levels'), '`custom_too_deep`'],
    ['rows in the [table](sub-workflows.md#many-feeds-from-one-table) of a custom brick', count(rows.MAX_ROWS), '`bad_rows`'],
    ['bricks in a workflow, including those inside custom bricks', count(graph.MAX_NODES), '`expansion_too_large`'],
    ['wires in a workflow, including those inside custom bricks', count(maxOf(graph.graphSchema.shape.wires)), '`expansion_too_large`'],
    ['size of all settings, including those inside custom bricks', bytes(graph.MAX_GRAPH_BYTES), '`expansion_too_large`'],
    ['total size of all copies of custom bricks at one level of nesting', bytes(inline.MAX_COPIED_BYTES), '`expansion_too_large`'],
    ['custom bricks embedded in a workflow', count(maxOf(graph.graphSchema.shape.meta.shape.definitions)), '`bad_graph`'],
    ['parameters of a workflow or a custom brick', count(graph.MAX_PARAMETERS), '`bad_parameter`, or `bad_graph` for a file'],
    ['settings that one parameter fills', count(maxOf(parameter.settings)), '`bad_graph`'],
    ['length of a text that contains a parameter', count(maxOf(parameter.settings.element.shape.text), 'characters'), '`bad_graph`'],
    ['length of a parameter’s label', count(maxOf(parameter.label), 'characters'), '`bad_graph`'],
    ['length of a parameter’s help text', count(maxOf(parameter.help), 'characters'), '`bad_graph`'],
    ['choices of a parameter', count(maxOf(parameter.choices)), '`bad_graph`'],
    ['length of one choice', count(maxOf(parameter.choices.unwrap().element), 'characters'), '`bad_graph`'],
    ['custom bricks in the team’s library', count(customBricks.MAX_BRICKS), '`library_full`'],
    ['size of one custom brick in the library', bytes(checkBrickFile.MAX_FILE_BYTES), '`too_large`'],
    ['total size of the library', bytes(customBricks.MAX_LIBRARY_BYTES), '`library_full`'],
    ['templates that users added', count(publishTemplate.MAX_TEMPLATES), '`library_full`'],
    ['size of the parameters of a template that a user adds', bytes(publishTemplate.MAX_PARAMETER_BYTES), '`too_large`'],
    ['notes in a workflow', count(maxOf(graph.graphSchema.shape.meta.shape.notes)), '`bad_graph`'],
    ['groups in a workflow', count(maxOf(graph.graphSchema.shape.meta.shape.groups)), '`bad_graph`'],
    [
      'length of a compressed workflow in a share link',
      count(share.MAX_SHARE_CHARS, 'characters'),
      'the workflow is stored on the server, and the link contains its id',
    ],
    [
      'cases of a [stress test](../testing.md#stress-test)',
      count(planCases.MAX_CASES),
      'further cases are left out. If the responses exceed 20 kB, the test tries fewer cases, but at least 60. The rows of a table share this limit',
    ],
    ['runs of a [rehearsal](../testing.md#rehearse-an-upgrade)', count(rehearse.REHEARSED_RUNS), 'older runs are left out'],
    ['size of the recorded responses of one rehearsed run', bytes(rehearse.MAX_RECORDING_BYTES), 'the run’s verdict is `cannot_tell`'],
    [
      'time that a rehearsal may spend replaying runs',
      duration(rehearse.REHEARSAL_BUDGET_MS),
      'the verdict of the remaining runs is `cannot_tell`',
    ],
  ],
  'Backtest limits': [
    ['runs that a [backtest](../testing.md#backtest) replays', count(runs.MAX_BACKTEST_RUNS), '`backtest_too_large`'],
    ['combinations of threshold and heartbeat in one backtest', count(grid.MAX_SETTINGS), '`backtest_too_large`'],
    [
      'days of [history](backtesting.md#choose-a-history)',
      count(history.MAX_HISTORY_DAYS),
      '`history_too_large`, or `backtest_too_large` if the history is already loaded',
    ],
    ['rows of history', count(history.MAX_HISTORY_ROWS), '`history_too_large`'],
    ['size of a CSV file with history', bytes(decode.MAX_CSV_BYTES), '`history_too_large`, before the file is read'],
    ['requests to an exchange for one history', count(candleHistory.MAX_CANDLE_REQUESTS), 'candles with a longer interval are used'],
    [
      'pause that an exchange can ask for with a `Retry-After` header while a backtest downloads history',
      duration(fetchPage.MAX_WAIT_MS),
      '`history_source_failed`',
    ],
    ['runs per page when the API lists a deployment’s agreed values', count(runsHistory.MAX_AGREED_VALUES_PER_PAGE), '400 `bad_request`'],
  ],
  'Import limits': [
    ['length of an imported file', count(job.MAX_CHARACTERS, 'characters'), 'the import is rejected'],
    ['nesting depth of an imported file', count(readText.MAX_LEVELS, 'levels'), 'the import is rejected'],
    ['tasks of a job', count(parts.MAX_TASKS), 'the import is rejected'],
    ['uses of variables in a Chainlink job', count(readTasks.MAX_VARIABLES), 'the import is rejected'],
    ['nodes of a flow', count(draftFlow.MAX_NODES), 'the import is rejected'],
    ['wires of a flow', count(draftFlow.MAX_WIRES), 'the import is rejected'],
    [
      'total length of the settings of a flow’s nodes. A node counts once for each item that reaches it',
      count(draftFlow.MAX_SETTINGS_CHARACTERS, 'characters'),
      'nodes that do not fit are not converted',
    ],
  ],
}
