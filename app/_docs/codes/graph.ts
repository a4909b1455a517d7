import type { CodeGroup } from './entry'

/** What can be wrong with a drawing before it means anything. */
export const graphCodes: CodeGroup = {
  id: 'graph',
  title: 'The graph',
  text: 'Found while you draw or import. Each names its brick, and many can be fixed with one press.',
  codes: {
    bad_graph: {
      title: 'The file is not a graph',
      cause: 'A field of the file is missing or has another type than the format says. The message names the field.',
      remedy: 'Import the file as it was exported, or mend the field named in the message.',
    },
    not_a_job: {
      title: 'No job that can be imported',
      cause: 'The text is no file of Chainlink, Switchboard, n8n or Node-RED. A Gelato Web3 Function is a program, and is not converted.',
      remedy: 'Give one job or flow as its product exports it, or say in a sentence what it does.',
    },
    bad_job: {
      title: 'The job cannot be read',
      cause: 'The file is cut off or has a mistake, or its tasks wait for one another in a circle.',
      remedy: 'Mend the place that the message names, or export the job again.',
    },
    not_a_graph: {
      title: 'Not a Phat Bricks file',
      cause: 'The file does not say that it is a graph. It may be another product’s job.',
      remedy:
        'Import a file that was exported from Phat Bricks, or paste a share link. To convert a job, drop it on the list of workflows.',
    },
    too_many_nodes: {
      title: 'Too many bricks',
      cause: 'A graph holds at most 2,000 bricks.',
      remedy: 'Split the workflow in two.',
    },
    duplicate_node: {
      title: 'Two bricks with one id',
      cause: 'Ids of bricks are part of the bundle, so each may stand for one brick only.',
      remedy: 'Give one of the two another id in the file.',
    },
    newer_format: {
      title: 'The file comes from a newer version',
      cause: 'Its format is one this installation does not know, so it could be misread.',
      remedy: 'Update this installation, or ask the sender for an export in format phat.graph/1.',
    },
    too_large: {
      title: 'Too large',
      cause: 'A graph holds at most 2,000 bricks and 1 MB, as a file, a link or a request.',
      remedy: 'Split the workflow in two, or take long constants out of the bricks.',
    },
    bad_share: {
      title: 'The link holds no workflow',
      cause: 'The share link is damaged, cut off, or was no share link to begin with.',
      remedy: 'Copy the link again, whole, or ask for the graph as a file.',
    },
    newer_share: {
      title: 'The link comes from a newer version',
      cause: 'It is packed in a way that this installation does not know.',
      remedy: 'Update this installation, or ask the sender for the graph as a file.',
    },
    empty: {
      title: 'Nothing to import',
      cause: 'The field holds no text.',
      remedy: 'Paste a share link or the text of an exported file.',
    },
    empty_graph: {
      title: 'The graph is empty',
      cause: 'There is no brick in it that could run.',
      remedy: 'Put a trigger on the canvas and wire bricks to it.',
    },
    unused_result: {
      title: 'Nothing uses the result',
      cause:
        'No wire leaves this brick, so what it works out reaches neither a chain nor anybody. A value that goes past it is written as it was.',
      remedy: 'Lead the wire of the next brick from this one, or remove it.',
    },
    unused_decision: {
      title: 'It lets every run through',
      cause: 'This brick says by a signal when the run should go on, and nothing waits for that signal. Only the value is handed on.',
      remedy: 'Draw a wire from its signal to the “run” input of the brick that should wait, such as the one that writes.',
    },
    unknown_brick: {
      title: 'Unknown brick',
      cause: 'This installation has no brick of that name and version. The brick is kept and shown, but cannot be changed or run.',
      remedy: 'Install the brick, or put another in its place.',
    },
    newer_version: {
      title: 'A newer version would do otherwise',
      cause:
        'The brick has a newer version, which corrects a result or a default that this workflow relies on. The workflow keeps the version it names.',
      remedy: 'Press the fix to take the newer version, and do a dry run. Leave it to go on as before.',
    },
    unknown_port: {
      title: 'No such port',
      cause: 'A wire starts or ends at a port that the brick does not have, often after its settings changed.',
      remedy: 'Remove the wire and draw it again from a port that exists.',
    },
    dangling_wire: {
      title: 'A wire leads nowhere',
      cause: 'One end of the wire names a brick that is not in the graph.',
      remedy: 'Remove the wire.',
    },
    unwired_input: {
      title: 'An input has no wire',
      cause: 'The brick needs a value at this port, and nothing is wired to it.',
      remedy: 'Draw a wire to the port from an output of the same type.',
    },
    input_taken: {
      title: 'Two wires enter one input',
      cause: 'An input takes one value, and so one wire.',
      remedy: 'Remove one of the two wires, or join the values in a brick before it.',
    },
    type_mismatch: {
      title: 'The types do not fit',
      cause: 'The value that the wire carries is not of the type the port takes: another kind, unit, pair or number of decimals.',
      remedy: 'Put a brick between that converts it, or wire another output.',
    },
    cycle: {
      title: 'The wires lead in a circle',
      cause: 'A brick would have to wait for its own result.',
      remedy: 'Remove one wire of the circle. To use the last value of an earlier run, take a Previous brick.',
    },
    unreachable: {
      title: 'Never runs',
      cause: 'No wire leads from the trigger to this brick.',
      remedy: 'Wire it to what should come before it, or delete it.',
    },
    no_trigger: {
      title: 'Nothing starts it',
      cause: 'The workflow has no trigger.',
      remedy: 'Add one, such as Cron or Manual.',
    },
    several_triggers: {
      title: 'More than one trigger',
      cause: 'A run has one trigger, so that everyone can tell which run it is.',
      remedy: 'Keep one, and make a second workflow for the other.',
    },
    loop_not_collected: {
      title: 'A loop without an end',
      cause: 'A loop gives a value for each item of a list, and what it leads to runs once.',
      remedy: 'Put a Collect behind the last brick that is to run for each item. It makes a list of the values.',
    },
    loop_missing: {
      title: 'Nothing to collect',
      cause: 'No Loop leads to this Collect.',
      remedy: 'Put a Loop before the bricks that are to run for each item, or remove the Collect.',
    },
    loop_in_loop: {
      title: 'A loop inside a loop',
      cause: 'One loop begins among the bricks of another.',
      remedy: 'End the first loop with a Collect, and begin the next with its list.',
    },
    loops_mixed: {
      title: 'Two loops meet',
      cause: 'A brick takes values of two loops, and nothing says which items belong together.',
      remedy: 'End one of the loops with a Collect before. For pairs, make one list of records and loop over that.',
    },
  },
}
