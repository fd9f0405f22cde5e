name: Apparat lint
description: Finds weak points in the rules of organisations and marks them on the changed lines.
inputs:
  path:
    description: By-laws, a scenario, or a folder with all of them below it.
    default: .
  fail-on:
    description: "Fail if a finding is at least this bad: note, warning, error or never."
    default: warning
  baseline:
    description: A file of accepted findings, as apparat lint --write-baseline saves it.
    default: ""
  sarif:
    description: The file for code scanning to which the findings are written.
    default: apparat.sarif
runs:
  using: composite
  steps:
    - uses: actions/setup-dotnet@v5
      with:
        dotnet-version: 11.0.x
    # A branch such as main moves, so the cache is named after the files that the tool is made of.
    - name: Name the cache
      id: sources
      shell: bash
      run: |
        cd "$GITHUB_ACTION_PATH"
        files=$(find src scenarios docs/reference Directory.* action.yml \( -name bin -o -name obj \) -prune -o -type f -print | sort)
        hash=$({ echo "$files"; echo "$files" | tr '\n' '\0' | xargs -0 cat; } | git hash-object --stdin)
        echo "key=apparat-$RUNNER_OS-$RUNNER_ARCH-$hash" >>"$GITHUB_OUTPUT"
    - uses: actions/cache/restore@v5
      id: cache
      with:
        path: ${{ runner.temp }}/apparat
        key: ${{ steps.sources.outputs.key }}
    - name: Install Apparat
      if: steps.cache.outputs.cache-hit != 'true'
      shell: bash
      run: |
        cd "$GITHUB_ACTION_PATH"
        dotnet pack src/doors/Apparat.Cli -c Release -p:WithSite=false -p:Portable=true -o "$RUNNER_TEMP/apparat-package"
        dotnet tool install Apparat.Cli --tool-path "$RUNNER_TEMP/apparat" --source "$RUNNER_TEMP/apparat-package"
    # Saved now, because findings fail the job, and a failed job saves nothing at its end.
    - uses: actions/cache/save@v5
      if: steps.cache.outputs.cache-hit != 'true'
      with:
        path: ${{ runner.temp }}/apparat
        key: ${{ steps.sources.outputs.key }}
    - name: Summarise the amendment
      if: github.event.pull_request
      continue-on-error: true
      shell: bash
      env:
        LINT_PATH: ${{ inputs.path }}
        BASE: ${{ github.event.pull_request.base.sha }}
        PROPOSED: ${{ github.event.pull_request.head.sha }}
      # A pull request is usually checked out as a merge, whose first parent can be newer than base.sha.
      # Any other checkout needs the whole history, to find the commit at which the branch left.
      run: |
        parents=($(git cat-file commit HEAD | sed -n '1,/^$/s/^parent //p'))
        depth=2147483647
        if [ "${parents[1]:-none}" = "$PROPOSED" ]; then BASE=${parents[0]} depth=2; fi
        git merge-base "$BASE" HEAD >/dev/null 2>&1 || git fetch --quiet --no-tags --depth=$depth origin "$BASE" "$(git rev-parse HEAD)"
        "$RUNNER_TEMP/apparat/apparat" rules "$LINT_PATH" --changed-since "$BASE" --markdown >>"$GITHUB_STEP_SUMMARY"
    - name: Lint
      shell: bash
      env:
        LINT_PATH: ${{ inputs.path }}
        FAIL_ON: ${{ inputs.fail-on }}
        BASELINE: ${{ inputs.baseline }}
        SARIF: ${{ inputs.sarif }}
      run: |
        "$RUNNER_TEMP/apparat/apparat" lint "$LINT_PATH" --fail-on "$FAIL_ON" ${BASELINE:+--baseline "$BASELINE"} --out text --out github --out "sarif=$SARIF" --force
