/** What the program does. It adds a word to the goal's owners, and sometimes changes its figure as people do. */
import type { Call } from '../world/program.ts'
import type { Action, Scene } from './step.ts'

function write({ world, ledger }: Scene, how: 'owner' | 'figure' | 'suggestion'): string | null {
  const { program, server, random } = world
  const { reading } = program
  const goal = reading?.plan.goals[0]
  if (reading?.epoch !== server.epoch || goal === undefined) return null
  const word = ledger.newWord()
  const changes: { owners: string; target?: string } = { owners: (goal.words?.owners ?? '王') + word }
  const place = ledger.typedFigures.size % 2
  const digit = how === 'figure' ? ledger.unusedDigits[place]?.shift() : undefined
  if (digit !== undefined) {
    const figure = Array.from(String(goal.value)).with(place, digit).join('')
    ledger.release([String(goal.value)])
    ledger.typedFigures.add(figure)
    changes.target = `${figure}个`
  }
  const operations = [{ type: 'set', entry: { block: goal.block, kind: 'goal' }, changes } as const]
  const body = { seq: reading.seq, operations, suggest: how === 'suggestion' }
  const call: Call = { body, word, epoch: reading.epoch, status: null, pending: 0 }
  program.calls.push(call)
  program.send(call, random.chance(0.2))
  return `The program ${body.suggest ? 'suggests' : 'sets'} ${Object.values(changes).join(' and ')}, as of ${reading.seq}.`
}

export const PROGRAM = {
  'program: read': ({ world }) => {
    world.program.read()
    return 'The program reads the plan.'
  },
  'program: set an owner': (scene) => write(scene, 'owner'),
  'program: set the figure': (scene) => write(scene, 'figure'),
  'program: suggest': (scene) => write(scene, 'suggestion'),
  'program: repeat': ({ world: { program, server, random } }) => {
    const calls = program.calls.filter(({ epoch }) => epoch === server.epoch)
    if (calls.length === 0) return null
    const call = random.pick(calls)
    program.send(call, false)
    return `The program sends its request for ${call.word} again.`
  },
} satisfies Record<string, Action>
