using Apparat.Training;
using Apparat.Training.Asking;
using Apparat.Training.Essays;

return args switch
{
    ["essays", .. var rest] => EssaysCommand.Run(rest, Console.Out, Console.Error),
    ["loopholes", .. var rest] => LoopholesCommand.Run(rest, Console.Out, Console.Error),
    ["questions", .. var rest] => QuestionsCommand.Run(rest, Console.Out, Console.Error),
    _ => TrainCommand.Run(args, Console.Out, Console.Error),
};
