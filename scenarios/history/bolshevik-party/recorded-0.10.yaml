# The recorded start as version 0.10.0 had it. Addresses of that version's moving picture play this file, so that they keep their runs.
# An empty value removes what recorded.yaml says. When that file gains something that changes a run, remove it here.
scenario: The Bolshevik party, as version 0.10.0 simulated it
based on: recorded.yaml

behaviour: {also: }

branches:
  named:
    Ukraine:   {next bosses: }
    Moscow:    {next bosses: }
    Leningrad: {next bosses: }
    Siberia:   {next bosses: }

people: {Kaganovich: , Uglanov: , Syrtsov: }
