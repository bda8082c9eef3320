import { adaptCommands } from '../../common/adapt-commands.js';
import { UserError } from '../../common/errors.js';
import { say } from '../../common/say.js';
import { isClientWorkload, WORKLOAD_NAMES } from '../../vocabulary/workloads.js';
import { examples } from '../examples.js';
import { type DefineCommand, parseCommaList } from '../options.js';
import { print } from '../terminal.js';

export const hosts: DefineCommand = (program) => {
  const group = program.command('hosts').description('check and prepare several hosts for a campaign');
  group
    .command('check')
    .description('check each host’s Docker, image, kernel, cores, swap, disk, clock and network')
    .argument('<file>', 'YAML file that lists the hosts: see docs/reference/hosts.md')
    .option('--release <name>', 'look for the Docker image of this Debian release', 'trixie')
    .option('--study', 'also fail on what only a study needs: UDP port 9001, an MTU of 1450, and swap')
    .configureHelp(examples('npm run hosts -- check hosts.yml'))
    .action(async (file: string, { release, study }: { release: string; study?: true }) => {
      const { checkHosts } = await import('../../../collect/runtimes/hosts/check.js');
      const { requireUsableHosts } = await import('../../../collect/runtimes/hosts/tunnel.js');
      const { reports, warnings, advice } = await checkHosts(file, release);
      for (const { host, problem, facts } of reports) {
        print(`${host.name} (${host.role}, ${host.address})\n`);
        if (problem) print('  cannot be used\n');
        for (const [property, value] of Object.entries(facts))
          print(`  ${property.padEnd(15)} ${adaptCommands(value)}\n`);
      }
      for (const text of advice) say(`Note: ${text}`);
      for (const warning of warnings) say(`Warning: ${warning}`);
      requireUsableHosts(reports);
      if (study && warnings.length > 0)
        throw new UserError('the hosts are not ready for a study: fix the warnings above');
    });
  group
    .command('prepare')
    .description('build the Docker images, and copy them to the hosts')
    .argument('<file>', 'YAML file that lists the hosts: see docs/reference/hosts.md')
    .option('--databases <list>', 'as for collect, such as dqlite,etcd', parseCommaList)
    .option(
      '--releases <list>',
      'releases of dqlite, such as bookworm,trixie; default: trixie',
      parseCommaList,
    )
    .configureHelp(examples('npm run hosts -- prepare hosts.yml --releases bookworm,trixie'))
    .action(async (file: string, options: { databases?: string[]; releases?: string[] }) => {
      const { RUNTIME_KINDS } = await import('../../../collect/runtimes/index.js');
      const { setUpCampaign } = await import('../../setup/setup.js');
      const { chosenReleases } = await import('../chosen-releases.js');
      const kind = RUNTIME_KINDS.hosts;
      const workloads = new Set(WORKLOAD_NAMES.filter(isClientWorkload));
      const releaseNames = kind.releases(chosenReleases(options, 'hosts'));
      await setUpCampaign({ runtime: 'hosts', releases: releaseNames, workloads });
      const runtime = kind.open(`prepare-${process.pid}`, say, { hosts: file });
      try {
        for (const release of releaseNames) await runtime.prepare(release, workloads);
      } finally {
        await runtime.close?.();
      }
      print(`all hosts are ready for ${releaseNames.join(', ')}\n`);
    });
};
