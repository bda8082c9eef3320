import { once } from 'node:events';
import { rethrowBugs } from '../../src/common/environment-error.js';
import type { Cluster } from '../model/cluster.js';
import { dueAt } from './due.js';
import { awaitWorkloadStart, type CommandContext, execute } from './execute.js';
import { stageOf } from './stage.js';
import { type Command, initState, isOver, type Observation, type RunEvent, type RunState } from './state.js';
import { step } from './step.js';

export interface RunLoopOptions extends Omit<CommandContext, 'state' | 'closing'> {
  readonly signal: AbortSignal;
  record(event: RunEvent): void;
  onPhaseChange(state: RunState): void;
  /** Is told when the run comes to another stage: see `stageOf`. */
  onStage?(stage: string): void;
}

/** The event loop of a run. It executes the commands of the state machine (`step`), and feeds their results and the time back to it. */
export class RunLoop {
  private state: RunState;
  private timer = new AbortController();
  /** Stops the pending commands when the run ends. If an interrupt or a bug ended the run, `closing.signal.reason` holds the error. */
  private readonly closing = new AbortController();
  private readonly context: CommandContext;

  constructor(private readonly options: RunLoopOptions) {
    this.state = initState(options.plan, this.nowMs());
    this.context = { ...options, state: () => this.state, closing: this.closing.signal };
  }

  /** Returns the final state of the run. @throws the signal's reason if it is aborted, and any bug */
  async run(): Promise<RunState> {
    const { cluster, signal } = this.options;
    signal.addEventListener('abort', () => this.abort(signal.reason), { signal: this.closing.signal });
    const driverExit = cluster.driver.exit.then((code) => this.onDriverExit(code));
    const workloadStart = awaitWorkloadStart(this.context).then((at) => this.observe({ type: 'began', at }));
    for (const promise of [driverExit, workloadStart]) this.reportIfItFails({ do: 'await_driver' }, promise);
    this.setTimer();
    if (signal.aborted) this.abort(signal.reason);
    else await once(this.closing.signal, 'abort');
    this.timer.abort();
    if (isOver(this.state)) return this.state;
    throw this.closing.signal.reason;
  }

  observe(observation: Observation): void {
    if (this.closing.signal.aborted) return;
    const previous = this.state;
    const { state, commands, events } = step(this.state, observation);
    this.state = state;
    for (const event of events) this.options.record(event);
    if (state.phase !== previous.phase) this.options.onPhaseChange(state);
    if (stageOf(state) !== stageOf(previous)) this.options.onStage?.(stageOf(state));
    if (isOver(this.state)) {
      this.closing.abort();
      return;
    }
    for (const command of commands) {
      const execution = execute(command, this.context).then((result) => {
        if (result) this.observe({ ...result, at: this.nowMs() });
      });
      this.reportIfItFails(command, execution);
    }
    this.setTimer();
  }

  /** Ends the run at once, and makes `run` throw the error. */
  abort(error: unknown): void {
    this.closing.abort(error);
  }

  private nowMs(): number {
    return this.options.surroundings.clock.nowMs();
  }

  private setTimer(): void {
    this.timer.abort();
    this.timer = new AbortController();
    // an action can be overdue, for example an injection that waits for a leader. It is then checked every 5 ms
    const waitMs = Math.max(dueAt(this.state) - this.nowMs(), 5);
    this.options.surroundings.clock
      .sleep(waitMs, this.timer.signal)
      .then(
        () => this.observe({ type: 'time', at: this.nowMs() }),
        () => {}, // another timer has replaced this one, or the run is over
      )
      .catch((bug) => this.abort(bug));
  }

  /** Turns the error of a command into an observation. A bug ends the run instead. */
  private reportIfItFails(command: Command, work: Promise<void>): void {
    work
      .catch((error) => {
        this.observe({ type: 'failed', command, reason: rethrowBugs(error).message, at: this.nowMs() });
      })
      .catch((bug) => this.abort(bug));
  }

  private async onDriverExit(code: number): Promise<void> {
    if (this.closing.signal.aborted) return;
    const { cluster } = this.options;
    const { killedForMemory } = await cluster.state(cluster.driver.node);
    const logExcerpt = code === 0 && this.state.phase !== 'prepared' ? '' : await driverLogExcerpt(cluster);
    this.observe({ type: 'driver_ended', end: { code, killedForMemory, logExcerpt }, at: this.nowMs() });
  }
}

async function driverLogExcerpt(cluster: Cluster): Promise<string> {
  const lines = (await cluster.log(cluster.driver.node)).trim().split('\n');
  // the load of a stack ends with its reason. The user's client may have logged errors before it
  const [, reason] = /^(?:\S+ )?error: (.*)/.exec(lines.at(-1)!) ?? [];
  return reason ?? lines.find((line) => /Error|error|panic/.test(line)) ?? (lines.at(-1) || 'nothing');
}
