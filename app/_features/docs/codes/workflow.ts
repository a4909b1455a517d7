import type { CodeGroup } from './entry'

/** Errors in a workflow's structure, or in an imported file. */
export const workflowCodes: CodeGroup = {
  id: 'graph',
  title: 'Workflow structure and import',
  text: 'These problems are found while you edit or import a workflow. Each names its brick, and many have a one-click fix.',
  codes: {
    bad_graph: {
      title: 'Invalid workflow file',
      cause: 'A field in the file is missing or has the wrong type. The message names the field.',
      remedy: 'Import the file exactly as it was exported, or correct the field that the message names.',
    },
    not_a_job: {
      title: 'Unsupported job format',
      cause:
        'The text is not a Chainlink, Switchboard, n8n or Node-RED file. A Gelato Web3 Function is a program, and cannot be converted.',
      remedy: 'Import one job or flow as its product exports it, or describe what it does in a sentence.',
    },
    bad_job: {
      title: 'The job cannot be parsed',
      cause: 'The file is truncated or has an error, or its tasks have a circular dependency.',
      remedy: 'Correct the file at the position that the message names, or export the job again.',
    },
    not_a_graph: {
      title: 'Not a Phat Bricks workflow file',
      cause: 'The file does not declare the workflow format. It may be a job from another product.',
      remedy:
        'Import a file that was exported from Phat Bricks, or paste a share link. To convert a job, drop it on the list of workflows.',
    },
    too_many_nodes: {
      title: 'Too many bricks',
      cause: 'A workflow can have at most 2,000 bricks.',
      remedy: 'Split the workflow in two.',
    },
    duplicate_node: {
      title: 'Duplicate brick id',
      cause: 'Two bricks have the same id. Brick ids are part of the compiled workflow, so each must be unique.',
      remedy: 'Change the id of one of the two bricks in the file.',
    },
    bad_rows: {
      title: 'Invalid table',
      cause: 'The table of a custom brick is empty or too long, or a row has no key, repeats another row’s key, or sets a shared value.',
      remedy: 'Correct or remove the row that the message names.',
    },
    bad_parameter: {
      title: 'Invalid parameter',
      cause: 'A value has the wrong type for its parameter, or no parameter has that name.',
      remedy: 'Correct the value or the name. The message says what is expected.',
    },
    parameter_mismatch: {
      title: 'A setting differs from its parameter',
      cause:
        'A setting is linked to a parameter, but has a different value. Deploying from the editor would use the setting, and deploying from the template’s form would use the parameter.',
      remedy: 'Give the setting and the parameter the same value, or detach the setting from the parameter.',
    },
    parameter_unchanged: {
      title: 'A default may no longer fit',
      cause:
        'You changed one parameter but not a related one. For example, the source is new, and the feed’s description still describes the old source.',
      remedy: 'Change the related parameter too, or keep it if it still fits.',
    },
    bad_definition: {
      title: 'Invalid custom brick',
      cause:
        'The definition of a custom brick is inconsistent. For example, it refers to a brick outside itself, repeats a name, or has a wire to a missing port.',
      remedy: 'Save the brick again from the editor, or correct its definition in the file.',
    },
    custom_cycle: {
      title: 'A custom brick contains itself',
      cause: 'A custom brick contains itself, directly or through other custom bricks, so it cannot be expanded.',
      remedy: 'Remove the inner copy.',
    },
    custom_too_deep: {
      title: 'Custom bricks are nested too deeply',
      cause: 'Custom bricks can be nested five deep.',
      remedy: 'Unpack one of the nested bricks.',
    },
    expansion_too_large: {
      title: 'The expanded workflow is too large',
      cause: 'With its custom bricks and parameters filled in, the workflow exceeds 2,000 bricks, 8,000 wires or 1 MB of settings.',
      remedy: 'Use fewer copies or shorter values, or split the workflow.',
    },
    no_installation: {
      title: 'The MCP server has no installation',
      cause:
        '`phat mcp` was started without the URL of an installation. It needs that URL to save or read a workflow, and to explain a run.',
      remedy: 'Add `--url` to the command in the assistant’s configuration, or set `PHAT_URL`.',
    },
    newer_format: {
      title: 'The file is from a newer version',
      cause: 'This installation does not support the file’s format version, and could misread it.',
      remedy: 'Upgrade this installation.',
    },
    too_large: {
      title: 'The workflow is too large',
      cause: 'A workflow is limited to 2,000 bricks and 1 MB, whether it is sent as a file, a link or a request.',
      remedy: 'Split the workflow in two, or remove long constants from its bricks.',
    },
    target_unfit: {
      title: 'The target does not fit its brick',
      cause:
        'The workflow names a target that the brick cannot write to. Contract write needs an EVM chain, and Substrate call needs the chain in its own settings.',
      remedy: 'Choose another target when you deploy, or correct meta.targets in the workflow’s file.',
    },
    call_refused: {
      title: 'Workflows cannot send this call',
      cause:
        'The Substrate call contains other calls, or could change who controls the deployment’s account or its feeds. The editor rejects such a call, and no worker signs one.',
      remedy: 'Choose another call. To make several calls in one run, add a Substrate call brick for each.',
    },
    bad_share: {
      title: 'Invalid share link',
      cause: 'The link is corrupted or truncated, or is not a share link.',
      remedy: 'Copy the whole link again, or ask the sender for the workflow file.',
    },
    newer_share: {
      title: 'The link is from a newer version',
      cause: 'The link uses an encoding that this installation does not support.',
      remedy: 'Upgrade this installation, or ask the sender for the workflow file.',
    },
    empty: {
      title: 'Nothing to import',
      cause: 'The imported file is empty.',
      remedy: 'Export the workflow again, and import that file.',
    },
    empty_graph: {
      title: 'The workflow is empty',
      cause: 'The workflow has no brick that can run.',
      remedy: 'Add a trigger to the canvas, and connect other bricks to it.',
    },
    unused_result: {
      title: 'Unused output',
      cause:
        'No output of this brick is connected, so its result is never written or sent. If another wire bypasses the brick, the value on that wire is written without this brick’s changes.',
      remedy: 'Connect this brick’s output to the next brick, or remove the brick.',
    },
    unused_decision: {
      title: 'The signal output is not connected',
      cause:
        'This brick outputs a signal when the run should continue, but that signal is not connected. Only the brick’s value is used, so the brick never stops a run.',
      remedy: 'Connect the signal to the “Run” input of the brick that should wait, such as the one that writes.',
    },
    write_after_write: {
      title: 'A write waits for another write',
      cause:
        'The committee signs all writes of a run at once, and anyone can deliver them in any order. So one cannot depend on another’s result.',
      remedy: 'List the calls in one Safe calls brick, which makes them in order, all or nothing.',
    },
    not_after_write: {
      title: 'A brick that cannot follow a write',
      cause: 'Steps after a write run once the committee has signed. They cannot read a source, agree, keep state or stop the run.',
      remedy: 'Move the brick before the write. Transforms, branches, messages, uploads and Respond can follow it.',
    },
    after_two_writes: {
      title: 'A step waits for two writes',
      cause: 'Each write has its own result, and a step can follow only one of them.',
      remedy: 'Give each write its own step, or make both calls in one Safe calls brick.',
    },
    both_results: {
      title: 'A step needs a write to be both delivered and failed',
      cause: 'Only one of the two happens. “reason” has a value with “failed”, and the other outputs with “delivered”.',
      remedy: 'Use one step for each result, or join the two branches with a Merge.',
    },
    join_after_write: {
      title: 'A branch is joined with a write’s result',
      cause: 'The brick runs only once the write has a result. In a run in which the write is not due, its other branch leads nowhere.',
      remedy: 'Give the other branch its own steps.',
    },
    revert_not_caught: {
      title: 'On failure does not catch a revert',
      cause: 'On failure handles the faults of bricks. A call that reverts on chain is the result of a write, so neither branch runs.',
      remedy: 'Wire the write’s output “failed” or “reason”, which fires once the call has expired. Alerts report a revert sooner.',
    },
    after_disabled_write: {
      title: 'A step waits for a disabled write',
      cause:
        'The write, or a brick between it and the step, is disabled. The step would either never run, or announce a call that did not happen.',
      remedy: 'Enable that brick, or disable the steps after it too.',
    },
    write_order_accidental: {
      title: 'Two calls without a fixed order',
      cause:
        'The calls can be due in the same run. They are sent in the order of their depth in the graph and then of their ids, so an unrelated brick can swap them. Each is a report of its own, which can fail alone.',
      remedy: 'If one depends on the other, list both in one Safe calls brick. Independent calls need no change.',
    },
    effect_beside_call: {
      title: 'A message that does not wait for its call',
      cause: 'The message is sent as soon as the committee has signed, also if the call then reverts or expires.',
      remedy: 'Connect the write’s “delivered” output to the message’s “run” input, and report a failure from “failed”.',
    },
    unknown_brick: {
      title: 'Unknown brick',
      cause:
        'This installation has no brick with that name and version. The brick stays in the workflow and is shown, but cannot be edited or run.',
      remedy: 'Install the brick, or replace it with another.',
    },
    feed_name_differs: {
      title: 'A feed’s name contradicts its value',
      cause:
        'The feed’s description names another pair or currency than the value has, as when a price in ETH is published as “TKN / USD”.',
      remedy:
        'Apply the missing rate or the inverse with Convert. If the value is right, correct the description or the source’s unit. A new description gives a running feed a new address.',
    },
    brick_changed: {
      title: 'A brick now gives another result',
      cause:
        'The workflow was saved with an earlier version of the brick. Today’s version reads an entered value differently, or corrects a value that leads to a call, a payment or a request.',
      remedy: 'Apply the fix, or run `phat upgrade FILE`. Then check the result in a dry run.',
    },
    unknown_port: {
      title: 'Unknown port',
      cause: 'A wire is connected to a port that the brick does not have. This often happens after the brick’s settings change.',
      remedy: 'Remove the wire, and connect it to an existing port.',
    },
    dangling_wire: {
      title: 'Dangling wire',
      cause: 'One end of the wire refers to a brick that is not in the workflow.',
      remedy: 'Remove the wire.',
    },
    unwired_input: {
      title: 'A required input is not connected',
      cause: 'The brick needs a value at this port, but no wire is connected to it.',
      remedy: 'Connect an output of the same type to the port.',
    },
    input_taken: {
      title: 'Two wires are connected to one input',
      cause: 'An input accepts one value, so it can have only one wire.',
      remedy: 'Remove one of the wires, or combine the two values in an earlier brick.',
    },
    type_mismatch: {
      title: 'Type mismatch',
      cause: 'The input does not accept the value on this wire. The value has the wrong type, unit, currency pair or number of decimals.',
      remedy: 'Insert a brick that converts the value, or connect a different output.',
    },
    cycle: {
      title: 'Circular dependency',
      cause: 'The wires form a cycle, so a brick would have to wait for its own result.',
      remedy: 'Remove one wire of the cycle. To use a value from an earlier run, add a Previous brick.',
    },
    unreachable: {
      title: 'Unreachable brick',
      cause: 'No path of wires leads from the trigger to this brick, so it never runs.',
      remedy: 'Connect it to the brick that should run before it, or delete it.',
    },
    no_trigger: {
      title: 'Missing trigger',
      cause: 'The workflow has no trigger, so nothing can start a run.',
      remedy: 'Add a trigger, such as Cron or Manual.',
    },
    several_triggers: {
      title: 'More than one trigger',
      cause: 'A workflow can have only one trigger, because the trigger identifies each run.',
      remedy:
        'Keep one trigger, and create a second workflow for the other. One Chain event can watch several events of a chain, under “More events”.',
    },
    loop_not_collected: {
      title: 'Loop without Collect',
      cause: 'A loop outputs one value for each item of a list, but it leads to a brick that runs only once.',
      remedy: 'Add a Collect brick after the last brick that should run for each item. It gathers the values into a list.',
    },
    loop_missing: {
      title: 'Collect without Loop',
      cause: 'No Loop brick leads to this Collect brick.',
      remedy: 'Add a Loop before the bricks that should run for each item, or remove the Collect.',
    },
    loop_in_loop: {
      title: 'Nested loops are not supported',
      cause: 'A loop starts inside another loop.',
      remedy: 'End the first loop with a Collect brick, and use its list as the input of the second loop.',
    },
    loops_mixed: {
      title: 'A brick is in two loops',
      cause: 'The brick has inputs from two loops, so it is undefined which items belong together.',
      remedy: 'End one of the loops with a Collect before this brick. To process pairs, build one list of records and loop over it.',
    },
  },
}
